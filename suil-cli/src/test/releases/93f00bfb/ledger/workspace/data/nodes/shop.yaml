role: shop
