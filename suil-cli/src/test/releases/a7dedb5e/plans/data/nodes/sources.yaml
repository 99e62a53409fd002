role: sources
