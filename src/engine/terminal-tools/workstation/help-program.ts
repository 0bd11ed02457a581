import type { Program } from '../../userland/shell/process'

const helpWith = (intro: string, morePrograms: string): Program =>
  function* (process) {
    yield* process.print(`${intro}

  kubectl, k      Work with the cluster. Tab completes commands, kinds and names
  helm            Install charts, also from a built-in repository: "helm help"
  docker          Build and push images: "docker help"
  xdg-open URL    Open a page in the browser
${morePrograms}

The shell is bash, with jq, yq, grep, sed, awk, openssl and more: "ls /usr/bin".
Ctrl+C stops a command. To keep one running, open another shell with "New shell" (+).
`)
    return 0
  }

/** The program `help` of the user's computer. */
export const workstationHelp: Program = helpWith(
  "This is a simulated computer next to the cluster. The editor's tabs are its files.",
  `  curl, wget      Request a node port, an Ingress or a load balancer
  ssh NODE        Log in to a machine, which has systemctl, journalctl and crictl
  lab             Power machines off, cut the network or send traffic: "lab help"
  minikube, kind  The commands that tutorials use: "minikube help"
  vi, nano, code  Open a file in the page's editor`,
)

/** The program `help` of an exam cluster's machines. */
export const examHelp: Program = helpWith(
  "You are root on a simulated machine. The editor's tabs are in /root on controlplane.",
  `  kubeadm         Manage this machine, also with systemctl, journalctl and crictl
  ssh, scp        Log in or copy files to another machine: "ssh node01"
  curl, wget      Request a pod, a Service or an Ingress
  lab             Power machines off, cut the network or send traffic: "lab help"
  vi, vim         Edit a file in the terminal
  nano, code      Open a file in the page's editor`,
)
