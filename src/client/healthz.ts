/** The ports on which the controller manager and the scheduler serve `/healthz`. */
export const healthPorts = { 'controller-manager': 10_257, scheduler: 10_259 } as const

export interface HealthResponse {
  readonly status: number
  readonly body: string
}
