/**
 * Thrown when a request in the read-only loop, such as a dry run, is about to call a webhook. The call would
 * change the run, so the request ends with `needsRunStatus`, and the host repeats it as an input.
 * An exception passes the webhook's failure policy, which would swallow an error.
 */
export class LeavesReadOnlyLoop extends Error {}
