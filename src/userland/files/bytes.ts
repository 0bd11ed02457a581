// Files and pipes hold the same binary strings as the API's codecs.
export { type Bytes, bytesOf, fromByteArray, textOf, toByteArray } from '../../api/machinery/bytes'
