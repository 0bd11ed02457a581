apiVersion: v2
name: flannel
description: A pod network for a cluster from kubeadm init
version: 1.0.0
appVersion: v0.28.9
