__daemon: apache2
