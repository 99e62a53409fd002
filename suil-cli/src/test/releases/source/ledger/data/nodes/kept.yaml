role: kept
