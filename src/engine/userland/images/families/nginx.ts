// The official nginx image, its mirrors and its unprivileged variant.
import { programsIn } from '../bases/base'
import { debian } from '../bases/debian'
import { baseOf, type ImageTag, image, images } from '../define'
import { nginxEntrypoint } from '../nginx/entrypoint'
import { nginxFiles, nginxUser, unprivilegedFiles } from '../nginx/files'
import { nginxOf } from '../nginx/nginx'

function contents(tag: ImageTag) {
  const on = baseOf(tag, debian(tag.version < '1.29' ? 'bookworm' : 'trixie'))
  const isAlpine = on.name.startsWith('alpine')
  const muslOptions = isAlpine ? { taken: 'Address in use' } : {}
  return {
    on,
    isComplete: true,
    ...(isAlpine ? { megabytes: 20.5 } : {}),
    files: {
      ...nginxFiles(),
      ...(isAlpine && { 'etc/nginx/fastcgi.conf': 'include fastcgi_params;\n' }),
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
      nginx: nginxOf({ version: tag.version, ...muslOptions }),
      'nginx-entrypoint': nginxEntrypoint,
    },
  }
}

export const nginxImages = [
  image('nginx', 72.1, contents),
  ...images(
    'bprashanth/nginxhttps registry.k8s.io/nginx* k8s.gcr.io/nginx-slim k8s.gcr.io/nginx registry.k8s.io/e2e-test-images/nginx public.ecr.aws/nginx/nginx public.ecr.aws/docker/library/nginx gcr.io/google_containers/nginx',
    39.6,
    contents,
    { version: '1.27.5' },
  ),
  image(
    'nginxinc/nginx-unprivileged',
    72.1,
    (tag) => {
      const official = contents(tag)
      return {
        ...official,
        files: { ...official.files, ...unprivilegedFiles },
        ports: [8080],
        user: '101',
      }
    },
    { version: '1.29.4' },
  ),
]
