import { cronJob, job } from '../builders'
import { shell } from '../images'
import { workloadAddition } from './new-workload'

const container = shell('task', 'echo done')

export const oneOffJob = workloadAddition(
  {
    id: 'job',
    name: 'task',
    label: 'A one-off job',
    term: 'Job',
    note: 'Runs a pod, with up to six retries',
    container,
  },
  job,
)

export const scheduledJob = workloadAddition(
  {
    id: 'cron-job',
    name: 'report',
    label: 'A scheduled job',
    term: 'CronJob',
    note: 'Starts a Job on a schedule',
    container,
  },
  cronJob,
)
