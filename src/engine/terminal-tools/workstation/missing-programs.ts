// What to use instead of the programs that tutorials expect and the user's computer doesn't have.
// They aren't in PATH, so that a script's `command -v podman` fails.
import { missingProgramGap } from '../login/missing-program-gap'

const ownTerminal = '"Use my own kubectl" or "npm run serve" in a clone of Kubarium'

const alternatives: readonly (readonly [names: string, advice: string])[] = [
  [
    'helmfile k9s stern kubectl-krew krew istioctl linkerd argocd flux skaffold tilt velero kn',
    `run your own NAME against this cluster, through ${ownTerminal}`,
  ],
  [
    'podman buildah nerdctl docker-compose',
    'build an image with "docker build", or start a container with "kubectl run"',
  ],
  [
    'kind k3d k3s k0s microk8s kops talosctl vagrant multipass terraform tofu',
    'use the cluster that is already running, or choose "New cluster" in the page',
  ],
  [
    'gcloud aws az eksctl doctl',
    'choose "Managed cluster" under "New cluster" in the page, which also sets up kubectl',
  ],
  ['gh', 'use "git clone URL", or drop the files on the editor'],
  ['kustomize', 'use "kubectl kustomize DIRECTORY" or "kubectl apply -k DIRECTORY"'],
  ['kompose', 'convert the file on your own computer, and drop the manifests on the editor'],
  ['etcdctl etcdutl', 'run it on a machine that runs etcd, after "ssh MACHINE"'],
  ['ctr runc', 'use crictl on a node'],
  ['oc', 'use kubectl'],
  ['python python3 pip pip3 node npm go ruby java', 'write a shell script, and use jq for JSON'],
  [
    'ssh-keygen ssh-copy-id',
    'log in with "ssh NODE" without a key, or create one with "openssl genrsa"',
  ],
  ['cfssl cfssljson easyrsa', 'create keys and certificates with openssl'],
  [
    'kubeadm kubelet crictl systemctl journalctl iptables iptables-save ipvsadm nft',
    'run it on a machine, after "ssh NODE"',
  ],
  [
    'mongosh mongo redis-cli mysql psql',
    'run it in the database\'s pod, with "kubectl exec -it POD -- NAME"',
  ],
  ['firefox chromium google-chrome lynx w3m', 'open the page with "xdg-open URL"'],
  ['emacs gedit', 'use vi, or open the file in the editor with nano'],
  ['tmux screen', 'choose "New shell" above the terminal'],
  ['man', 'use "COMMAND --help" or "kubectl explain"'],
  ['tcpdump', 'test a connection with "curl -v URL" or "ping HOST"'],
  ['traceroute', 'use ping, or run "apt-get update; apt-get install traceroute" on a node'],
  ['brew snap choco', 'type "help" to see the programs that are installed'],
]

/** Returns what to use instead of a program, as one sentence. Undefined for an unknown name. */
export function adviceForMissing(name: string): string | undefined {
  const [, text] = alternatives.find(([names]) => names.split(' ').includes(name)) ?? []
  const placeholder = /(?<=own |-- )NAME/
  const problem = missingProgramGap(name).notice.slice(0, -1)
  return text && `${problem}, so ${text.replace(placeholder, name)}.`
}

/** Like `adviceForMissing`, for the tools that users expect on a machine after `ssh`. */
export const adviceOnMachine = (name: string): string | undefined =>
  ['man', 'screen', 'tcpdump', 'tmux', 'traceroute'].includes(name)
    ? adviceForMissing(name)
    : undefined
