role: types
