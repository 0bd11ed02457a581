import { expect, it } from 'vitest'
import { ImageComputer } from '../../../testing/fixtures/image-computer'
import { FileTree } from '../files/tree'
import { root } from '../files/user'
import { findImage } from '../images/catalogue'
import { filePrograms } from './programs/files'
import { shellPrograms } from './programs/shell'
import { textPrograms } from './programs/text'
import { systemMounts } from './system-files'

const programs = { ...filePrograms, ...shellPrograms, ...textPrograms }

/** Runs a line in a directory on a file system of 8 GiB, and returns all its output. */
function run(image: string, line: string): string {
  const [name, tag = ''] = image.split(':')
  const found = findImage(`docker.io/library/${name}`, tag)
  if (!found.ok) throw new Error(`no image ${image}`)
  const test = new ImageComputer(found.image, programs)
  test.computer.files.for(root).makeDirectory('/dev')
  for (const mount of systemMounts(test.computer)) test.computer.files.mount(mount)
  test.computer.files.for(root).makeDirectory('/disk')
  test.computer.files.mount({
    at: '/disk',
    tree: new FileTree(undefined, 8 * 2 ** 30),
    source: '/dev/sdb',
  })
  return test.run(['/bin/sh', '-c', `exec 2>&1; ${line}`], {
    directory: '/disk',
    variables: { PATH: '/bin:/usr/bin' },
  }).stdout
}

const sizes = 'stat -c %s f; du -m f'

it.each([
  [`dd if=/dev/zero of=f bs=1G count=3 status=none; ${sizes}`, '3221225472\n3072\tf\n'],
  [`head -c 2G /dev/urandom > f; echo end >> f; ${sizes}`, '2147483652\n2049\tf\n'],
  [`fallocate -l 1.5G f; ${sizes}; test -s f && echo filled`, '1610612736\n1536\tf\nfilled\n'],
  [`truncate -s 1T f; ${sizes}`, '1099511627776\n0\tf\n'],
  [`truncate -s 4G g; cp g f; ${sizes}`, '4294967296\n0\tf\n'],
  ['fallocate -l 9G f', 'fallocate: fallocate failed: No space left on device\n'],
  ['cat /dev/zero > f; du -m f', 'cat: write error: No space left on device\n8192\tf\n'],
  [
    'fallocate -l 5G f; ln f g; rm f; fallocate -l 5G h; rm g; fallocate -l 5G h',
    'fallocate: fallocate failed: No space left on device\n',
  ],
  [
    'fallocate -l 1G f; printf ab | dd of=f bs=1 seek=2 conv=notrunc status=none; head -c 5 f',
    '\0\0ab\0',
  ],
  [
    'head -c 100K /dev/urandom > f; cp f g; cmp f g && head -c 9K f | tr -d "\\0" | wc -c | cut -c1',
    '9\n',
  ],
])('%s', (line, expected) => {
  expect(run('debian:12', line)).toBe(expected)
})

it('lets dd fill a disk to its last byte', () => {
  expect(run('busybox:1.36', 'dd if=/dev/zero of=f bs=3M; df -k . | tail -1')).toMatch(
    /^dd: error writing 'f': No space left on device\n2730\+1 records in\n.* 8388608 +8388608 +0 100% \/disk\n$/s,
  )
})
