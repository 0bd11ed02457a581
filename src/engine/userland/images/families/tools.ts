import { refusedGap } from '../../../std/gap'
import { newProgram } from '../../files/node'
import { oldNslookup } from '../../shell/programs/network/nslookup'
import { alpine } from '../bases/alpine'
import { emptyDirectories, programsIn, scratch } from '../bases/base'
import { debian } from '../bases/debian'
import { distroless } from '../bases/distroless'
import { type ImageContents, image, images } from '../define'
import { fortio } from '../load'
import { textServer } from '../programs/small'
import { entrypointOf } from '../servers/entrypoint'
import { replaceProcess } from '../servers/execute'
import { serveMux } from '../servers/go'
import { jsonResponse, textResponse } from '../servers/http'
import { guess } from '../stand-ins/guess'
import { plainServer } from '../stand-ins/plain'
import { versionOnlyTool } from '../stand-ins/version-only-tool'

const networkTools =
  'curl wget nc dig host nslookup ping traceroute telnet ip ss netstat ifconfig route arp openssl jq bash'

/**
 * Defines an image for a command-line tool that can print its version but is otherwise not
 * simulated.
 */
function tool(
  path: string,
  version: string,
  overrides: Partial<ImageContents> = {},
): ImageContents {
  const name = path.split('/').at(-1) as string
  return {
    on: alpine(),
    files: programsIn(path.slice(1, -name.length - 1), name),
    entrypoint: [path],
    programs: { [name]: versionOnlyTool(version) },
    ...overrides,
  }
}

const fortioServer = textServer({
  port: 8080,
  portFlag: 'http-port',
  flags: ['config-dir'],
  text: ({ request, computer }) =>
    /[?&](delay|status|size)=/.test(request.path)
      ? computer.recordGap(
          refusedGap('operand', request.path, "Kubarium doesn't simulate this query.\n"),
        )
      : request.body,
})

/** Images of debugging tools, and of command-line tools that run once and exit. */
export const toolImages = [
  ...images('curlimages/curl quay.io/curl/curl', 9.6, {
    on: alpine(),
    files: { ...programsIn('usr/bin', 'curl', 'gnu/'), 'entrypoint.sh': newProgram('entrypoint') },
    entrypoint: ['/entrypoint.sh'],
    cmd: ['curl'],
    user: 'curl_user',
    isComplete: true,
    users: ['curl_user:x:100:101::/home/curl_user:/sbin/nologin'],
    workingDir: '/home/curl_user',
    programs: { entrypoint: entrypointOf('curl') },
  }),
  ...images('alpine/curl appropriate/curl byrnedo/alpine-curl', 6, {
    on: alpine(),
    files: programsIn('usr/bin', 'curl', 'gnu/'),
    entrypoint: ['curl'],
    isComplete: true,
  }),
  image('radial/busyboxplus', 4.5, {
    on: alpine(),
    files: programsIn('usr/bin', 'curl', 'gnu/'),
    cmd: ['/bin/sh'],
    isComplete: true,
    programs: { nslookup: oldNslookup },
  }),
  // The web server that these images start by default is guessed.
  ...images('wbitt/network-multitool praqma/network-multitool', 40, {
    on: alpine(),
    files: {
      ...programsIn('usr/bin', `${networkTools} tcpdump`, 'gnu/'),
      'usr/sbin/nginx': newProgram('guess'),
    },
    programs: { guess },
    cmd: ['/usr/sbin/nginx', '-g', 'daemon off;'],
    user: '0',
  }),
  image('nicolaka/netshoot', 170, {
    user: '0',
    on: alpine(),
    files: {
      ...programsIn('usr/bin', `${networkTools} tcpdump iperf3 nmap zsh vim git file`, 'gnu/'),
    },
    cmd: ['zsh'],
    programs: { zsh: (process) => replaceProcess(process, ['bash', ...process.args.slice(1)]) },
  }),
  ...images(
    'registry.k8s.io/e2e-test-images/jessie-dnsutils registry.k8s.io/e2e-test-images/glibc-dns-testing gcr.io/kubernetes-e2e-test-images/dnsutils registry.k8s.io/e2e-test-images/dnsutils tutum/dnsutils gcr.io/kubernetes-e2e-test-images/jessie-dnsutils',
    114,
    {
      on: debian('stretch'),
      files: programsIn('usr/bin', 'dig host nslookup nsupdate ping curl', 'gnu/'),
      cmd: ['/bin/bash'],
    },
  ),
  ...images(
    'bitnami/kubectl registry.k8s.io/kubectl rancher/kubectl docker.io/lachlanevenson/k8s-kubectl alpine/k8s',
    40,
    {
      on: debian(),
      files: {
        ...programsIn('usr/bin', 'curl jq', 'gnu/'),
        ...programsIn('usr/local/bin', 'kubectl'),
      },
      entrypoint: ['kubectl'],
    },
  ),
  image(
    'alpine/helm',
    60,
    tool(
      '/usr/bin/helm',
      'version.BuildInfo{Version:"v4.0.1", GitTreeState:"clean", GoVersion:"go1.25.4"}\n',
    ),
  ),
  ...images(
    'alpine/git bitnami/git',
    25,
    tool('/usr/bin/git', 'git version 2.49.1\n', {
      workingDir: '/git',
      files: { ...programsIn('usr/bin', 'git'), ...emptyDirectories('git') },
    }),
  ),
  ...images('registry.k8s.io/git-sync/git-sync', 40, tool('/git-sync', '4.5.0\n')),
  ...images(
    'amazon/aws-cli',
    120,
    tool('/usr/local/bin/aws', 'aws-cli/2.32.7 Python/3.13.9 Linux/6.12 docker/x86_64\n'),
  ),
  ...images(
    'google/cloud-sdk gcr.io/google.com/cloudsdktool/cloud-sdk',
    900,
    tool('/usr/bin/gcloud', 'Google Cloud SDK 548.0.0\n', {
      on: debian(),
      entrypoint: [],
      cmd: ['/bin/bash'],
    }),
  ),
  image(
    'mcr.microsoft.com/azure-cli',
    700,
    tool('/usr/bin/az', 'azure-cli 2.80.0\n', {
      entrypoint: [],
      cmd: ['bash'],
      on: debian(),
    }),
  ),
  image('hashicorp/terraform', 45, tool('/bin/terraform', 'Terraform v1.14.0\non linux_amd64\n')),
  image(
    'flyway/flyway',
    250,
    tool('/flyway/flyway', 'Flyway Community Edition 11.18.0\n', { on: debian() }),
  ),
  image(
    'liquibase/liquibase',
    250,
    tool('/liquibase/liquibase', 'Liquibase Version: 5.0.1\n', { on: debian() }),
  ),
  image('migrate/migrate', 30, tool('/usr/local/bin/migrate', '4.19.0\n')),
  image('grafana/k6', 45, tool('/usr/bin/k6', 'k6 v1.4.2 (linux/amd64)\n')),
  ...images('williamyeh/hey rcmorano/docker-hey', 7, {
    on: alpine(),
    files: { hey: newProgram('hey') },
    entrypoint: ['/hey'],
  }),
  image('jordi/ab', 4, tool('/usr/bin/ab', '', { programs: {} })),
  image('fortio/fortio', 7, {
    on: scratch,
    files: programsIn('usr/bin', 'fortio'),
    entrypoint: ['/usr/bin/fortio'],
    cmd: ['server', '-config-dir', '/etc/fortio'],
    ports: [8080],
    programs: {
      fortio: (process) => (process.args[1] === 'server' ? fortioServer : fortio)(process),
    },
  }),
  image('mikefarah/yq', 10, {
    on: alpine(),
    files: { ...programsIn('usr/bin', 'yq', 'gnu/'), ...emptyDirectories('workdir') },
    entrypoint: ['/usr/bin/yq'],
    workingDir: '/workdir',
  }),
  image('minio/mc', 30, tool('/usr/bin/mc', 'mc version RELEASE.2025-08-13T08-35-41Z\n')),
  image('rclone/rclone', 30, tool('/usr/local/bin/rclone', 'rclone v1.72.0\n')),
  image(
    'restic/restic',
    20,
    tool('/usr/bin/restic', 'restic 0.18.1 compiled with go1.25.1 on linux/amd64\n'),
  ),
  image(
    'alpine/openssl',
    5,
    tool('/usr/bin/openssl', 'OpenSSL 3.5.4 30 Sep 2025\n', { programs: {} }),
  ),
  image(
    'gcr.io/kaniko-project/executor',
    30,
    tool('/kaniko/executor', 'Kaniko version : v1.24.0\n', { on: distroless }),
  ),
  image(
    'docker',
    130,
    tool('/usr/local/bin/docker', 'Docker version 29.1.1, build unknown\n', {
      entrypoint: [],
      cmd: ['sh'],
    }),
  ),
  image('registry', 17, {
    on: alpine(),
    files: { ...programsIn('bin', 'registry'), 'entrypoint.sh': newProgram('entrypoint') },
    entrypoint: ['/entrypoint.sh'],
    cmd: ['/etc/distribution/config.yml'],
    ports: [5000],
    volumes: ['/var/lib/registry'],
    programs: {
      entrypoint: entrypointOf('registry'),
      registry: plainServer({
        name: 'registry',
        ports: [5000],
        started: 'level=info msg="listening on [::]:5000"\n',
        service: () => ({
          http: serveMux({ '/v2/': () => jsonResponse({}), '/': () => textResponse('') }),
        }),
      }),
    },
  }),
]
