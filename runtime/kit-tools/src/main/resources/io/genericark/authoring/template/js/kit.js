// @NAME@: keeps one program running. ark watches, stops and restarts the processes that restore leaves.
// This is not Node.js: there is no require, process or node: module. Use fetch, ctx.exec(['program', 'argument']).ok,
// ctx.readFile(path), ctx.writeFile(path, text) and ctx.tcpConnect(address, port).

export const kit = {
  type: 'daemon', // 'managed' for a unit, container or mount; 'external' for a route or record
  summary: 'keeps one program running',
  version: '0.1.0',
  parameters: {
    // The types are text, integer, flag, duration and list.
    program: { type: 'text', default: '@PROGRAM@', help: 'absolute path of the program' },
    arguments: { type: 'list', default: '@ARGUMENTS@', help: 'its arguments, separated by commas' },
  },
};

export const restore = (ctx) => ctx.spawn([ctx.param('program'), ...ctx.param('arguments')]);

// ark notices a crash by itself. To notice a hang too, send the service a request, and return true or false:
// export const quickCheck = async () => (await fetch('http://127.0.0.1:8080/health')).ok;
