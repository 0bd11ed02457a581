import { newDirectory } from '../../files/node'
import {
  type BaseImage,
  emptyDirectories,
  imageTree,
  mountPoints,
  once,
  tmpDirectory,
} from './base'

const passwd = `root:x:0:0:root:/root:/sbin/nologin
nobody:x:65534:65534:nobody:/nonexistent:/sbin/nologin
nonroot:x:65532:65532:nonroot:/home/nonroot:/sbin/nologin
`
const group = 'root:x:0:\nnobody:x:65534:\ntty:x:5:\nstaff:x:50:\nnonroot:x:65532:\n'

/**
 * Google's distroless base image. It has no shell and no programs, only the files that an
 * application needs at run time.
 */
export const distroless: BaseImage = {
  name: 'distroless',
  files: once(() =>
    imageTree({
      ...mountPoints,
      ...emptyDirectories(
        'bin boot home lib run sbin srv usr/bin usr/lib usr/sbin usr/share/zoneinfo var',
      ),
      'etc/debian_version': '12.12\n',
      'etc/group': group,
      'etc/nsswitch.conf': 'hosts: files dns\n',
      'etc/os-release':
        'PRETTY_NAME="Distroless"\nNAME="Debian GNU/Linux"\nID="debian"\nVERSION_ID="12"\nVERSION="Debian GNU/Linux 12 (bookworm)"\nHOME_URL="https://github.com/GoogleContainerTools/distroless"\nSUPPORT_URL="https://github.com/GoogleContainerTools/distroless/blob/master/README.md"\nBUG_REPORT_URL="https://github.com/GoogleContainerTools/distroless/issues/new"\n',
      'etc/passwd': passwd,
      'etc/ssl/certs/ca-certificates.crt': '',
      'home/nonroot': newDirectory({ uid: 65_532, gid: 65_532, mode: 0o700 }),
      root: newDirectory({ mode: 0o700 }),
      tmp: tmpDirectory,
    }),
  ),
  passwd,
  group,
}
