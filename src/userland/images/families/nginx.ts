// The official nginx image, its mirrors and its unprivileged variant.
import { programsIn } from '../bases/base'
import { debian } from '../bases/debian'
import { baseOf, image, images, type Tag } from '../define'
import { nginxEntrypoint } from '../nginx/entrypoint'
import { nginxFiles, nginxUser, unprivilegedFiles } from '../nginx/files'
import { nginxOf } from '../nginx/nginx'

function contents(tag: Tag) {
  const on = baseOf(tag, debian(tag.version < '1.29' ? 'bookworm' : 'trixie'))
  const isSmall = on.name.startsWith('alpine')
  const taken = isSmall ? { taken: 'Address in use' } : {}
  return {
    on,
    ...(isSmall ? { megabytes: 20.5 } : {}),
    files: {
      ...nginxFiles(),
      ...programsIn('usr/bin', 'curl envsubst', 'gnu/'),
      ...programsIn('usr/bin', 'openssl'),
    },
    users: [nginxUser],
    entrypoint: ['/docker-entrypoint.sh'],
    cmd: ['nginx', '-g', 'daemon off;'],
    ports: [80],
    stopSignal: 'SIGQUIT',
    variables: { NGINX_VERSION: tag.version, PKG_RELEASE: '1', DYNPKG_RELEASE: '1' },
    programs: {
      nginx: nginxOf({ version: tag.version, ...taken }),
      'nginx-entrypoint': nginxEntrypoint,
    },
  }
}

export const nginxImages = [
  image('nginx', 72.1, contents),
  ...images(
    'registry.k8s.io/nginx* k8s.gcr.io/nginx-slim k8s.gcr.io/nginx registry.k8s.io/e2e-test-images/nginx public.ecr.aws/nginx/nginx public.ecr.aws/docker/library/nginx gcr.io/google_containers/nginx',
    39.6,
    contents,
    { version: '1.27.5' },
  ),
  image(
    'nginxinc/nginx-unprivileged',
    72.1,
    (tag) => {
      const usual = contents(tag)
      const nginx = nginxOf({ version: tag.version, temporary: '/tmp', pid: '/tmp/nginx.pid' })
      return {
        ...usual,
        files: { ...usual.files, ...nginxFiles(8080), ...unprivilegedFiles },
        ports: [8080],
        user: '101',
        programs: { ...usual.programs, nginx },
      }
    },
    { version: '1.29.4' },
  ),
]
