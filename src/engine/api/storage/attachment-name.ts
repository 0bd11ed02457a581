// Separate from `attachments.ts`, to keep `pki` out of the page's first chunks.
import { bytesOf } from '../../std/bytes'
import { bytesToHex } from '../pki/asn1'
import { sha256Of } from '../pki/signature'
import type { CsiVolumeId } from './attachments'

/** Returns the name of the VolumeAttachment of a volume and a node. */
export function attachmentName({ driver, volumeHandle }: CsiVolumeId, node: string): string {
  return `csi-${bytesToHex(sha256Of(bytesOf(volumeHandle + driver + node)))}`
}
