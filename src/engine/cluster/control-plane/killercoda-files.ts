import type { ClusterSpec } from '../../lab/spec/spec'
import type { FileList } from '../../userland/files/build'
import { hostsText, packageIndexPath } from '../../userland/files/machine-files'
import { newFile } from '../../userland/files/node'
import { masterIp } from '../addresses'

const script = (text: string) => newFile(`#!/bin/sh\n${text}\n`, { mode: 0o755 })

/** What scenarios expect on a node of Killercoda, or of its predecessor Katacoda. */
export function killercodaFiles(spec: ClusterSpec, node: { name: string; ip: string }): FileList {
  if (spec.installer !== 'killercoda') return {}
  const master = masterIp(spec, 1)
  return {
    '/etc/hosts': `${hostsText(node.name)}${master}\thost01\n`,
    // The browser's localhost is the first master. Unlike its address, it also has forwarded ports.
    '/etc/killercoda/host': `http://${node.ip === master ? 'localhost' : node.ip}:PORT\n`,
    // Scenarios install packages without `apt-get update`.
    [packageIndexPath]: '',
    '/usr/local/bin/launch.sh': script(`echo Waiting for Kubernetes to start...
until kubectl get nodes 2>&1 | grep -qw Ready; do sleep 1; done
echo Kubernetes started`),
    // For any other subcommand, the call of a missing program records the gap.
    '/usr/local/bin/minikube': script(`case $1 in
ip) echo ${master};;
start) launch.sh;;
*) echo 'This kubeadm cluster has only "minikube ip" and "minikube start".' >&2; "minikube-$1" 2>/dev/null;;
esac`),
  }
}
