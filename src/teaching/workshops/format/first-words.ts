// The first words by which a line is recognized as a command, whether it is simulated or not.

const setOf = (words: string): ReadonlySet<string> => new Set(words.split(/\s+/))

/** The tools of the user's own computer. They begin a command even in the middle of sample output. */
export const clusterTools = setOf('docker git helm k kind kubectl kubectx kubens minikube')

export const shellWords = setOf(`. : [ [[ ! alias bg break builtin case cd command complete continue
declare disown do done echo elif else esac eval exec exit export false fg fi for function hash history
if jobs kill let local logout mapfile popd printf pushd pwd read readonly return set shift shopt source
test then time trap true type ulimit umask unalias unset until wait while`)

export const programs =
  setOf(`ab ansible ansible-playbook apk apt apt-cache apt-get apt-mark argo argocd awk aws az base64
bash brew buildah calicoctl cat cfssl chmod choco chown cilium clear code corepack cosign cp crane crictl
ctr curl cut date df diff dig dnf docker-compose doctl dotnet dpkg du eksctl env envsubst etcdctl etcdutl
file find firefox flux free gcloud gh go grep gzip head helmfile hey host hostname htpasswd http id
ifconfig ip iptables iptables-save istioctl java journalctl jq k3d k3s k9s killall kn kompose kops
kube-bench kubeadm kubelet kubeseal kustomize lab launch.sh less linkerd ln ls lsof make man microk8s
mkdir modprobe mongo mongosh more mount multipass mv mvn mysql nano nc nerdctl netstat nohup npm npx
nslookup oc open openssl pgrep ping pip pip3 pkill pnpm podman printenv ps psql python python3 redis-cli
rm rmdir scp sed seq sh sha256sum siege skaffold sleep snap sort ss ssh ssh-keygen stat stern su sudo
swapoff sysctl systemctl tail tar tcpdump tee telnet terraform timeout top touch traceroute tree trivy
uname unzip uptime useradd vagrant vault velero vi vim vimdiff virtctl watch wc wget which whoami winget
xargs xdg-open yarn yq yum`)
