import { expect, it } from 'vitest'
import { parseTarArchive } from '../../../../../std/tar-format'
import { gunzipBytes } from '../../../gzip'

/**
 * Archives written by Python's `tarfile`, in formats that kubectl also writes. A long name is
 * stored in a PAX record, or split into a ustar prefix and name.
 */
const archives = {
  pax: 'H4sIAAAAAAACAyvOLEnVZ6AtMAACMxMTMA0E6DSYbWhsZmBsZGpmZmLKYGBoYGpmzqBgykAHUFpcklgEdEpRfn4JPnWE5Ico0NPX03cISKzwSE1MSS2iXfxjiXdE/BsboqQFYPwbGQDjv4Ke8c8wMoGRqUJBYkmGbTGoHEgvOrzn8PxUvZKKEi6GUTASADTe7e3BsT5Q5b8ZWvlvZGxgxKBgQM/8P0LL/4zEnJz80cw+YsFgqP+NTE0w6n9Ds9H6nx7A0NwIqQGQkppaMPiI1LyU0SYJLet/Gscf4frfFLX+NzY0MzUbrf/pAUARNJqxRuv/ge3/G2D2/0frf/r0/00UcjLzssFNgNHu/wit/0EpgIZ2kD7+a2wI7BIoGNF4XGK0/ofGf1JlSWrxwMW/CUb8G5oZm462/+gCGJmYWVjZ2Dk4ubh5ePn4BQSFhEVExcQlJKWkZWTl5BUUlZRVVNXUNTS1tHV09fRBY3MmpmbmFpZW1ja2dvYOjk7OLq5u7h6eXt4+vn7+AYFBwSGhYeERkVHRMbFx8QmJSckpqWnpGZlZ2Tm5efkFhUXFJaVl5RWVVdU1tXX1DY1NzS2tbe0dnV3dPb19/RMmTpo8Zeq06TNmzpo9Z+68+QsWLlq8ZOmy5StWrlq9Zu269Rs2btq8Zeu27Tt27tq9Z+++/QcOHjp85Oix4ydOnjp95uy58xcuXrp85eq16zdu3rp95+69+w8ePnr85Omz5y9evnr95u279x8+fvr85eu37z9+/vr95++//6M1wCgYBaNgFIyCUTAKRsEoGAWjYKQAANZ1PtwAKAAA',
  ustar:
    'H4sIAAAAAAACAyvOLEnVZ6AtMAACMxMTMA0E6DSYbWhsZmBsZGpmZmLKYGBoYGpmzqBgykAHUFpcklgEdEpRfn4JPnWE5IcoKAbFf3rR4T2H56fqlVSUDEz8m6HFv7EJkFIwGI1/moOMxJycfC6GUTBCQUpqaoE+TYjUvBRogUI4/5ui5n8TUwMj4yGe/8EFKwXhR8f4H83+IxeAk2lOZl72oGr/mRgbAtt/RjRul4zW/9D4T6osSS0euPg3wYh/QzPj0fYffQAjEzMLKxs7BycXNw8vH7+AoJCwiKiYuISklLSMrJy8gqKSsoqqmrqGppa2jq6evoGhkbEJsHdmYWllbWNrZ+/g6OTs4urm7uHp5e3j6+cfEBgUHBIaFh4RGRUdExsXn5CYlJySmpaekZmVnZObl19QWFRcUlpWXlFZVV1TW1ff0NjU3NLa1t7R2dXd09vXP2HipMlTpk6bPmPmrNlz5s6bv2DhosVLli5bvmLlqtVr1q5bv2Hjps1btm7bvmPnrt179u7bf+DgocNHjh47fuLkqdNnzp47f+HipctXrl67fuPmrdt37t67/+Dho8dPnj57/uLlq9dv3r57/+Hjp89fvn77/uPnr99//v77P1oDjIJRMApGwSgYBaNgFIyCUTAKRsEoGAWjYBSMglEwCkbBKBgFo2C4AQDWDsDHACgAAA==',
}

it.each(Object.entries(archives))('parses an archive in the %s format', (_, zipped) => {
  const { members, error } = parseTarArchive(gunzipBytes(atob(zipped)) ?? '')
  expect(error).toBeUndefined()
  expect(members.map(({ path, type, content }) => [path, type, content.length])).toEqual([
    ['site/', 'folder', 0],
    ['site/grüße.txt', 'file', 6],
    [`site/${'deep/'.repeat(30)}end.txt`, 'file', 5],
    ['site/link', 'link', 0],
    ['site/bytes', 'file', 256],
  ])
  expect(members[3]).toMatchObject({ target: 'grüße.txt', mode: 0o644, user: 'root' })
  const codes = [...(members[4]?.content ?? '')].map((byte) => byte.charCodeAt(0))
  expect(codes).toEqual(Array.from({ length: 256 }, (_, code) => code))
})

it('reports data that is not an archive, and a truncated archive', () => {
  const archive = gunzipBytes(atob(archives.ustar)) ?? ''
  expect(parseTarArchive('x'.repeat(600))).toMatchObject({ error: 'no archive' })
  expect(parseTarArchive(archive.slice(0, 1_026))).toMatchObject({ error: 'cut off' })
})
