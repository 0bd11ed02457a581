// The command lines that back up and restore etcd, as a user types them on their own computer. They
// follow the steps of etcd's "Disaster recovery" guide on a kubeadm cluster.

/** A machine that runs an etcd member: a master, or a dedicated etcd machine. */
export interface EtcdMachine {
  readonly id: string
  readonly ip: string
  readonly role: string
}

const pki = '/etc/kubernetes/pki/etcd'
const manifests = '/etc/kubernetes/manifests'
const stoppedManifests = '/etc/kubernetes/stopped'
const dataDirectory = '/var/lib/etcd'

/** `etcdctl` with the certificates that it needs on a machine that runs a member. */
export const etcdctlLine = [
  'etcdctl --endpoints=https://127.0.0.1:2379',
  `--cacert=${pki}/ca.crt`,
  `--cert=${pki}/healthcheck-client.crt`,
  `--key=${pki}/healthcheck-client.key`,
].join(' ')

/** The snapshot's name in the home directory, both on the user's computer and on the machines. */
export const snapshotFile = 'etcd-snapshot.db'

/** Saves a snapshot of one member, and copies it to the user's computer. */
export function backupLines(machine: string): string[] {
  return [
    `ssh ${machine} ${etcdctlLine} snapshot save ${snapshotFile}`,
    `ssh ${machine} etcdutl snapshot status ${snapshotFile} -w table`,
    `scp ${machine}:${snapshotFile} .`,
  ]
}

/**
 * Restores the snapshot from `backupLines` as a new etcd cluster on `members`. The revision is
 * bumped and marked compacted, so that every watch ends and its client lists again.
 */
export function restoreLines(members: readonly EtcdMachine[]): string[] {
  const peerUrl = ({ ip }: EtcdMachine) => `https://${ip}:2380`
  const cluster = members.map((member) => `${member.id}=${peerUrl(member)}`).join()
  const restore = (member: EtcdMachine) =>
    [
      `rm -rf ${dataDirectory}.new &&`,
      `etcdutl snapshot restore ${snapshotFile} --data-dir ${dataDirectory}.new`,
      `--name ${member.id} --initial-advertise-peer-urls ${peerUrl(member)}`,
      `--initial-cluster ${cluster} --bump-revision 1000000000 --mark-compacted`,
    ].join(' ')
  const replace = [
    `test -d ${dataDirectory}.new && rm -rf ${dataDirectory}.old && mkdir -p ${dataDirectory}`,
    `mv ${dataDirectory} ${dataDirectory}.old && mv ${dataDirectory}.new ${dataDirectory}`,
  ].join(' && ')
  const onEach = (command: (member: EtcdMachine) => string) =>
    members.map((member) => `ssh ${member.id} '${command(member)}'`)
  return [
    ...members.map(({ id }) => `scp ${snapshotFile} ${id}:`),
    ...onEach(restore),
    ...onEach(stopCommand),
    ...onEach(() => replace),
    ...onEach(startCommand),
  ]
}

/** Stops etcd and waits until it has exited. On a master, it stops the whole control plane. */
function stopCommand({ role }: EtcdMachine): string {
  const stop =
    role === 'etcd'
      ? 'systemctl stop etcd'
      : `mkdir -p ${stoppedManifests} && mv ${manifests}/*.yaml ${stoppedManifests}`
  return `${stop}; while ss -ltn | grep -q :2380; do sleep 1; done`
}

function startCommand({ role }: EtcdMachine): string {
  return role === 'etcd' ? 'systemctl start etcd' : `mv ${stoppedManifests}/*.yaml ${manifests}`
}
