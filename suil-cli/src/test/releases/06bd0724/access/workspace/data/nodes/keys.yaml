role: keys
