// The server of the web UI, a program of its own: one page that does the rest in the browser, and the way to the API.
import { readFileSync } from 'node:fs'
import { createServer, request as ask, type IncomingMessage, type ServerResponse } from 'node:http'
import { text } from 'node:stream/consumers'
import { rewordingOf } from '../rewording/rewording.ts'
import { page as words } from './choices.ts'
import { hash } from './seed.ts'

export function serveUi({ broken }: { broken: string }) {
  const html = readFileSync(`${import.meta.dirname}/ui.html`, 'utf8')
  const page = rewordingOf('zstack').page(html.replace('$BROKEN', broken).replace('$WORDS', JSON.stringify(words)))
  createServer((request, response) => {
    response.on('error', () => undefined)
    if (request.url === '/health') {
      response.writeHead(200, { 'Content-Type': 'application/vnd.spring-boot.actuator.v1+json;charset=UTF-8' })
      response.end('{"status":"UP"}')
    } else if (request.url === '/login') void logIn(request, response)
    else if (request.url!.startsWith('/zstack/'))
      request.pipe(toApi(request.method!, request.url!, request.headers, response))
    else {
      response.writeHead(request.url === '/' ? 200 : 404, { 'Content-Type': 'text/html;charset=UTF-8' })
      response.end(request.url === '/' ? page : '')
    }
  }).listen(5000)
}

/** The page sends the password itself, for a browser computes SHA-512 for pages by HTTPS only. */
async function logIn(request: IncomingMessage, response: ServerResponse) {
  const login = JSON.parse(await text(request)) as { password: string }
  const body = JSON.stringify({ logInByAccount: { ...login, password: hash(login.password) } })
  toApi('PUT', '/zstack/v1/accounts/login', {}, response).end(body)
}

function toApi(method: string, path: string, headers: IncomingMessage['headers'], response: ServerResponse) {
  const api = ask({ host: '127.0.0.1', port: 8080, method, path, headers }, answer => {
    response.writeHead(answer.statusCode!, answer.headers)
    answer.pipe(response)
  })
  return api.on('error', () => response.writeHead(502).end())
}
