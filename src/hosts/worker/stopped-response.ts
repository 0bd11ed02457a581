/** The response to every request once the simulation has stopped. */
export const stoppedResponse = {
  status: 0,
  body: {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message: 'the simulation has stopped',
    code: 0,
  },
} as const
