import { newProgram } from '#engine/userland/files/node'
import { alpine } from '#engine/userland/images/bases/alpine'
import { image } from '#engine/userland/images/define'
import { textServer } from '#engine/userland/images/programs/small'

export const teaImage = image('acme/tea-server', 12.5, {
  on: alpine(),
  files: { 'usr/bin/tea-server': newProgram('tea-server') },
  cmd: ['tea-server'],
  ports: [8080],
  programs: {
    'tea-server': textServer({
      port: 8080,
      started: 'listening on :PORT',
      text: ({ hostname }) => `tea from ${hostname}\n`,
    }),
  },
})
