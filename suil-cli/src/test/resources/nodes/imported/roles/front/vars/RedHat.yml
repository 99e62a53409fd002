__daemon: httpd
