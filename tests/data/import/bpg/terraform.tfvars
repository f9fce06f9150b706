network = "10.8.0.0/24"
token = "HIDDEN"
