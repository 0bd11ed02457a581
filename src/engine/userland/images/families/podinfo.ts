import { alpine } from '../bases/alpine'
import { programsIn } from '../bases/base'
import { images } from '../define'
import { podcli } from '../podinfo/podcli'
import { podinfoServer } from '../podinfo/server'

export const podinfoImages = images(
  'ghcr.io/stefanprodan/podinfo stefanprodan/podinfo',
  21.6,
  ({ version }) => ({
    on: alpine(),
    files: {
      ...programsIn('home/app', 'podinfo'),
      ...programsIn('usr/local/bin', 'podcli'),
      ...programsIn('usr/bin', 'curl', 'gnu/'),
    },
    isComplete: true,
    cmd: ['./podinfo'],
    workingDir: '/home/app',
    user: 'app',
    users: ['app:x:100:101::/home/app:/sbin/nologin'],
    ports: [9898],
    programs: { podinfo: podinfoServer(version), podcli: podcli(version) },
  }),
  { version: '6.9.2' },
)
