greeting: "Hello from {{ domain }}"
