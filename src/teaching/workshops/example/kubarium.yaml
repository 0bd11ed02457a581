preset: minikube
setup: setup.sh
