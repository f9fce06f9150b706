network = "10.4.0.0/24"
nodes = {
  ada  = { role = "controlplane", number = 11 }
  bert = { role = "worker", number = "21", host = "pve2", disks = [200] }
  cleo = { role = "worker", number = 22, disks = [200] }
}
