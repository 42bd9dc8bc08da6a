import { api, type Schemas } from '../lib/api'
import { surely } from '../lib/surely'

export const recordMeasure = (id: string, body: Schemas['FollowUpInput']) =>
  surely((key, signal) => api.POST('/v1/adjudications/{adjudication}/follow-ups', {
    params: { path: { adjudication: id }, header: { 'Idempotency-Key': key } }, body, signal,
  }))
