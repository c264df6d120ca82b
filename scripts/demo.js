// A kit in JavaScript: a small HTTP service that answers with its node's name. Copy it and adapt it.

export const kit = {
  summary: 'a small HTTP service that answers with its node\'s name (sample in JavaScript)',
  version: '1.1',
  type: 'daemon',
  checkAfterRemove: false, // another program may listen on the port
  timeouts: { restore: '15s', remove: '10s', quickCheck: '3s', recover: '15s' },
  parameters: {
    port: { type: 'integer', default: 8080, min: 1, max: 65535, help: 'TCP port' },
    address: { type: 'text', default: '127.0.0.1', help: 'address to listen on' },
    'run-dir': { type: 'text', default: '/tmp/ark-demo', help: 'has no effect, because ark keeps the output' },
  },
};

const SERVER = `
import http.server, sys
class Echo(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        body = (sys.argv[3] + "\\n").encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)
    def log_message(self, *_): pass
http.server.ThreadingHTTPServer((sys.argv[1], int(sys.argv[2])), Echo).serve_forever()`;

export const restore = (ctx) => ctx.spawn(['python3', '-c', SERVER, ctx.param('address'), ctx.param('port'), ctx.node]);

export const quickCheck = (ctx) =>
  ctx.tcpConnect(ctx.param('address'), ctx.param('port'), 1000) || { health: 'failed', reason: `nothing listens on ${ctx.param('port')}` };
