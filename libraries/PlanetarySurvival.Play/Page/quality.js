// How much of the world is drawn. Without a GPU, a frame at full quality takes seconds.
function rendersInSoftware() {
  const gl = document.createElement('canvas').getContext('webgl2');
  const info = gl?.getExtension('WEBGL_debug_renderer_info');
  const name = info ? gl.getParameter(info.UNMASKED_RENDERER_WEBGL) : '';
  gl?.getExtension('WEBGL_lose_context')?.loseContext();
  return /swiftshader|llvmpipe|software|basic render/i.test(name);
}

const quality = new URLSearchParams(location.search).get('quality');
export const isLow = quality ? quality === 'low' : rendersInSoftware();
export const distances = isLow ? { detailMetres: 25, viewMetres: 150 } : { detailMetres: 60, viewMetres: 2500 };
