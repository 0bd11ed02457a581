# The --pod-network-cidr of kubeadm init.
podCidr: 10.244.0.0/16
