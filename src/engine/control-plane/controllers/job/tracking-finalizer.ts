/** The finalizer that keeps a Job's pod until the Job's status has counted it. */
export const trackingFinalizer = 'batch.kubernetes.io/job-tracking'
