import { toBase64 } from '../../../api/machinery/base64'
import type { Bytes } from '../../../userland/files/bytes'

export const base64Of = (bytes: Bytes) =>
  toBase64(Uint8Array.from(bytes, (byte) => byte.charCodeAt(0)))
