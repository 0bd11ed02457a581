/** Thrown for malformed protobuf input. The message is the one that Go's decoder returns. */
export class ProtobufError {
  readonly message: string
  constructor(message: string) {
    this.message = message
  }
}
