import type { Task } from '../../../sim/task'
import type { FileList } from '../../files/build'
import { newDirectory, newProgram } from '../../files/node'
import { hardwareOf } from '../../shell/hardware'
import type { Process } from '../../shell/process'
import { alpine } from '../bases/alpine'
import { programsIn, scratch } from '../bases/base'
import { image, images } from '../define'
import { textServer } from '../programs/small'
import { lazyServer } from '../servers-module'

const agnhost = lazyServer((servers) => servers.agnhost)
const testUser = 'user-defined-in-image'
const testGroup = 'group-defined-in-image'
const agnhostUsers = [`${testUser}:x:1000:1000::/home/${testUser}:/bin/sh`]

const agnhostFiles: FileList = {
  agnhost: newProgram('agnhost'),
  'agnhost-2': newProgram('agnhost'),
  'localhost.crt': '',
  'localhost.key': '',
  uploads: newDirectory(),
  // The image gives its test user a supplementary group, which a pod can add to or replace.
  'etc/group': `${alpine().group}${testUser}:x:1000:\n${testGroup}:x:50000:${testUser}\n`,
  ...programsIn('bin', 'bash'),
  ...programsIn('usr/bin', 'curl dig host nslookup nc ss', 'gnu/'),
  ...programsIn('usr/sbin', 'iperf ipset iptables conntrack tcpdump'),
}

/**
 * The setuid-root program of the `nonewprivs` image. It prints the effective UID, which is 0 unless
 * the container disallows privilege escalation.
 */
function* effectiveUser(process: Process): Task<number> {
  const { allowsPrivilegeEscalation = true } = hardwareOf(process.computer)
  yield* process.print(`Effective uid: ${allowsPrivilegeEscalation ? 0 : process.files.user.uid}\n`)
  return 0
}

/**
 * Defines the `kitten` or `nautilus` image, in which agnhost serves one picture. Rolling update
 * tests switch between the two.
 */
function pictureImage(name: string) {
  return image(`registry.k8s.io/e2e-test-images/${name}`, 53.5, {
    on: alpine(),
    files: {
      ...agnhostFiles,
      'data.json': `{\n  "image": "${name}.jpg"\n}\n`,
      [`${name}.jpg`]: '',
    },
    users: agnhostUsers,
    entrypoint: ['/agnhost'],
    cmd: ['test-webserver'],
    isComplete: true,
    programs: { agnhost },
  })
}

/** Images from the Kubernetes e2e tests and from the examples in the Kubernetes documentation. */
export const kubernetesImages = [
  ...images(
    'registry.k8s.io/e2e-test-images/agnhost k8s.gcr.io/e2e-test-images/agnhost registry.k8s.io/agnhost',
    53.4,
    {
      on: alpine(),
      files: agnhostFiles,
      users: agnhostUsers,
      entrypoint: ['/agnhost'],
      cmd: ['pause'],
      isComplete: true,
      programs: { agnhost },
    },
  ),
  pictureImage('kitten'),
  pictureImage('nautilus'),
  image('registry.k8s.io/e2e-test-images/nonewprivs', 2.2, {
    on: alpine(),
    files: { nnp: newProgram('nnp', { mode: 0o6755 }) },
    entrypoint: ['/nnp'],
    isComplete: true,
    programs: { nnp: effectiveUser },
  }),
  image('registry.k8s.io/e2e-test-images/nonroot', 20, {
    on: alpine(),
    files: { ...agnhostFiles },
    cmd: ['id', '-u'],
    user: '1234',
    isComplete: true,
  }),
  image('quay.io/crio/artifact', 0.01, {
    on: scratch,
    files: { 'dir/file': '1\n', file: '2\n' },
    isComplete: true,
  }),
  ...images('registry.k8s.io/liveness k8s.gcr.io/liveness', 6.1, {
    on: scratch,
    files: { server: newProgram('server') },
    cmd: ['/server'],
    isComplete: true,
    programs: {
      server: lazyServer((servers) => (process) => servers.runAgnhost(process, ['liveness'])),
    },
  }),
  ...images(
    'registry.k8s.io/serve_hostname k8s.gcr.io/serve_hostname gcr.io/google_containers/serve_hostname',
    6.1,
    {
      on: scratch,
      files: { serve_hostname: newProgram('serve_hostname') },
      cmd: ['/serve_hostname'],
      isComplete: true,
      programs: {
        serve_hostname: textServer({ port: 9376, text: ({ hostname }) => `${hostname}\n` }),
      },
    },
  ),
]
