import { newProgram } from '../../files/node'
import { oldNslookup } from '../../shell/programs/network/nslookup'
import { alpine } from '../bases/alpine'
import { programsIn } from '../bases/base'
import { busybox, busyboxMusl } from '../bases/busybox'
import { debian, debianCodenames, ubuntu } from '../bases/debian'
import { distroless } from '../bases/distroless'
import { type ImageTag, image, images } from '../define'
import { replaceProcess } from '../servers/execute'

const ubuntuVersions: { readonly [codename: string]: string } = {
  bionic: '18.04',
  focal: '20.04',
  jammy: '22.04',
  noble: '24.04',
  questing: '25.10',
}

const busyboxContents = (tag: ImageTag) => ({
  isComplete: true,
  on: tag.has('musl') ? busyboxMusl : busybox,
  ...(tag.has('musl') ? { megabytes: 0.9 } : {}),
  cmd: ['sh'],
  // BusyBox before 1.29 has a different `nslookup`, and many tutorials pin 1.28 for its output.
  ...(hasOldNslookup(tag.version) ? { programs: { nslookup: oldNslookup } } : {}),
})

function hasOldNslookup(version: string): boolean {
  const [major = 1, minor = 0] = version.split('.').map(Number)
  return major === 1 && minor > 0 && minor < 29
}

/** Images of base distributions, which start a shell and no server. */
export const shellImages = [
  image('busybox', 2.2, busyboxContents),
  ...images(
    'registry.k8s.io/e2e-test-images/busybox public.ecr.aws/docker/library/busybox quay.io/prometheus/busybox mirror.gcr.io/library/busybox',
    1.2,
    busyboxContents,
  ),
  ...images(
    'registry.k8s.io/busybox k8s.gcr.io/busybox gcr.io/google-containers/busybox gcr.io/google_containers/busybox',
    1.2,
    // The Kubernetes project stopped updating this image before BusyBox 1.29.
    (tag) => ({ ...busyboxContents(tag), programs: { nslookup: oldNslookup } }),
  ),
  image('alpine', 3.8, ({ version }) => ({
    isComplete: true,
    on: alpine(version.split('.').slice(0, 2).join('.')),
    cmd: ['/bin/sh'],
  })),
  image('debian', 48.5, (tag) => {
    const codenamesByMajor: { readonly [major: string]: string } = {
      10: 'buster',
      11: 'bullseye',
      12: 'bookworm',
    }
    const codenameInTag = debianCodenames.find((name) => tag.text.includes(name))
    const codename = codenameInTag ?? codenamesByMajor[/^\d+/.exec(tag.text)?.[0] ?? '']
    return {
      isComplete: true,
      on: debian(codename),
      cmd: ['bash'],
      ...(tag.has('slim') ? { megabytes: 29.8 } : {}),
    }
  }),
  image('ubuntu', 29.7, ({ text }) => ({
    isComplete: true,
    on: ubuntu(ubuntuVersions[text.split('-')[0] ?? ''] ?? /^\d+\.\d+/.exec(text)?.[0]),
    cmd: ['/bin/bash'],
  })),
  image('bash', 6.4, {
    isComplete: true,
    on: alpine(),
    files: {
      'usr/local/bin/bash': newProgram('bash'),
      'usr/local/bin/docker-entrypoint.sh': newProgram('bash-entrypoint'),
    },
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['bash'],
    programs: {
      // If the first argument is a flag, the entrypoint passes all arguments to bash.
      'bash-entrypoint': (process) => {
        const command = process.args.slice(1)
        return replaceProcess(process, command[0]?.startsWith('-') ? ['bash', ...command] : command)
      },
    },
  }),
  ...images(
    'gcr.io/distroless/static* gcr.io/distroless/base* gcr.io/distroless/cc*',
    2,
    (tag) => ({
      // The debug variants add a shell.
      ...(tag.has('debug')
        ? { on: busybox, entrypoint: ['sh'] }
        : { on: distroless, isComplete: true }),
      user: tag.has('nonroot') ? '65532' : '0',
    }),
  ),
  // These distributions are partial descriptions: they use Debian's files, with bash as the command.
  ...images('fedora centos rockylinux almalinux amazonlinux oraclelinux archlinux', 65, {
    on: debian(),
    files: programsIn('usr/bin', 'curl', 'gnu/'),
    cmd: ['/bin/bash'],
  }),
  image('buildpack-deps', 320, {
    on: debian(),
    files: programsIn('usr/bin', 'curl wget git', 'gnu/'),
    cmd: ['bash'],
  }),
]
