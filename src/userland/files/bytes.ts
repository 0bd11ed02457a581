// Files and pipes hold their content as `Bytes`, the one-byte-per-character string type that the
// Kubernetes API encoders also use.
export { type Bytes, bytesOf, fromByteArray, textOf, toByteArray } from '../../std/bytes'
