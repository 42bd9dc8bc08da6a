import { answer, api } from '../lib/api'

/** The known posts and services, and the node's doubts about them. */
export const readOffices = () => answer(api.GET('/v1/offices'))

/** The known services of this country, the one that runs the cluster first. */
export const services = async () => (await readOffices()).services

const foldName = (name: string) => name.toLowerCase().normalize('NFD').replace(/[\p{M}\s'’_.-]/gu, '')

/** Whether two names mean the same post or service: case, accents, spaces and separators don't count. */
export const isSameOffice = (a: string, b: string) => foldName(a) === foldName(b)
