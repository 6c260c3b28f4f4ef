// Vertex colours under a fixed sun. A pass without a LightMode is drawn by both the built-in pipeline and URP.
Shader "Planetary/Sample"
{
    Properties
    {
        _Color ("Colour", Color) = (1, 1, 1, 1)
        [Enum(UnityEngine.Rendering.CullMode)] _Cull ("Cull", Float) = 2
    }

    SubShader
    {
        Tags { "RenderType" = "Opaque" }
        Cull [_Cull]

        Pass
        {
            CGPROGRAM
            #pragma vertex Place
            #pragma fragment Shade
            #pragma multi_compile_instancing
            #include "UnityCG.cginc"

            half4 _Color;

            struct Vertex
            {
                float4 position : POSITION;
                float3 normal : NORMAL;
                half4 colour : COLOR;
                UNITY_VERTEX_INPUT_INSTANCE_ID
            };

            struct Fragment
            {
                float4 position : SV_POSITION;
                half3 colour : COLOR;
                UNITY_VERTEX_OUTPUT_STEREO
            };

            Fragment Place(Vertex v)
            {
                Fragment f;
                UNITY_SETUP_INSTANCE_ID(v);
                UNITY_INITIALIZE_OUTPUT(Fragment, f);
                UNITY_INITIALIZE_VERTEX_OUTPUT_STEREO(f);

                half3 colour = v.colour.rgb;
                #ifndef UNITY_COLORSPACE_GAMMA
                colour = GammaToLinearSpace(colour);
                #endif
                half light = 0.6 + 0.4 * dot(UnityObjectToWorldNormal(v.normal), half3(0.36, 0.8, 0.48));
                f.position = UnityObjectToClipPos(v.position);
                f.colour = light * colour * _Color.rgb;
                return f;
            }

            half4 Shade(Fragment f) : SV_Target
            {
                return half4(f.colour, 1);
            }
            ENDCG
        }
    }
}
