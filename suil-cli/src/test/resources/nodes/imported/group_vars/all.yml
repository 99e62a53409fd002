colour: green
allowed: [ann]
title: "{{ colour | upper }} shop"
tricky: "a b; echo $(id) '\"`"
teams:
  - {name: red, folders: [in, out]}
  - {name: blue, folders: []}
