/**
 * The header with which the generic server of a guessed image marks its responses to the API
 * server. Its value is the image. The API server doesn't verify the certificate of such a server.
 */
export const guessHeader = 'X-Kubarium-Guess'
